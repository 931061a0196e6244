// The user's NODE_OPTIONS are meant for their own Node.js, and Orrery's runtime refuses to start with some of them.
// Whatever starts that runtime sets them aside in ORRERY_NODE_OPTIONS, and the user's own programs get them back.

type Variables = Readonly<Record<string, string | undefined>>;

/** For a process on Orrery's runtime. */
export function withNodeOptionsAside({ NODE_OPTIONS, ...others }: Variables): Variables {
  return NODE_OPTIONS ? { ...others, ORRERY_NODE_OPTIONS: NODE_OPTIONS } : others;
}

/** For a program of the user's. */
export function withUsersNodeOptions({ ORRERY_NODE_OPTIONS, ...others }: Variables): Variables {
  return ORRERY_NODE_OPTIONS ? { ...others, NODE_OPTIONS: ORRERY_NODE_OPTIONS } : others;
}
