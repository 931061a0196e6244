/** A duration as the Journey panel and `lab trace` print it: `220 ms`, `1.8 s`, `5m 52s`, `2h 3m`. */
export function elapsed(milliseconds: number): string {
  if (milliseconds < 1_000) return `${Math.round(milliseconds)} ms`;
  if (milliseconds < 60_000) return `${(milliseconds / 1_000).toFixed(1)} s`;
  const minutes = Math.floor(milliseconds / 60_000);
  if (minutes < 60) return `${minutes}m ${Math.floor(milliseconds / 1_000) % 60}s`;
  return `${Math.floor(minutes / 60)}h ${minutes % 60}m`;
}

/** A configured wait inside a sentence: `50 s`, `5 min`. */
export function waited(milliseconds: number): string {
  const seconds = Math.round(milliseconds / 1_000);
  return seconds >= 120 && seconds % 60 === 0 ? `${seconds / 60} min` : `${seconds} s`;
}
