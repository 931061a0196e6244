/** Leaves out the middle of a long message. Its start says what failed, and a wrapped error ends with its reason. */
export function shortenMessage(message: string, maxLength: number): string {
  if (message.length <= maxLength) return message;
  const half = Math.floor((maxLength - 1) / 2);
  return `${message.slice(0, half)}…${message.slice(-half)}`;
}
