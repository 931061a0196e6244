/** The title of an error page, or else its first line. */
export function gistOfResponse(body: string): string | undefined {
  const text = /<title>([^<]*)<\/title>/i.exec(body)?.[1] ?? body.trim().split('\n')[0]!;
  return text.startsWith('<') ? undefined : text.trim().slice(0, 120) || undefined;
}
