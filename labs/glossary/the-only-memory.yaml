resourceVersion: A value in an object's metadata that changes with every write, used to detect conflicts and resume watches.
