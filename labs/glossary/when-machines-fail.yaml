network partition: A failure in which machines keep running, but cannot reach each other.
fencing: Making sure that a silent machine is off, or cannot reach its data, before something takes its place.
