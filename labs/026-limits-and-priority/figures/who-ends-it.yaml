title: Who ended your program, and why
draw:
  - boxes:
      label: What happened?
      below:
        - via: it hit its limit, or the node ran out
          label: The kernel
          detail: OOMKilled
          text: It kills the program. The Pod stays.
        - via: the node ran low on memory
          label: The kubelet
          detail: Evicted
          text: It ends Pods, first those over their request.
          tone: kubelet
        - via: another Pod needed room
          label: The scheduler
          detail: Preempted
          text: It deletes Pods of lower priority.
          tone: scheduler
