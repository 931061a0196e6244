/** Groups of the window's controls that a chapter can hide until they are taught. */
export const CONTROL_GROUPS = ['steps', 'views', 'replay', 'editor', 'journey', 'layers', 'time', 'tools'] as const;
export type ControlGroup = (typeof CONTROL_GROUPS)[number];
