/** Makes any text one word of a command for sh, bash or zsh. */
export const shellQuote = (text: string): string => `'${text.replaceAll("'", `'\\''`)}'`;
