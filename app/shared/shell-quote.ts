/** Makes any text one word of a command for sh, bash or zsh. */
export const shellQuote = (text: string): string => `'${text.replaceAll("'", `'\\''`)}'`;

export const fishQuote = (text: string): string => `'${text.replaceAll(/['\\]/g, '\\$&')}'`;

/** PowerShell takes typographic quotes for single quotes too. */
export const powerShellQuote = (text: string): string => `'${text.replaceAll(/['‘’‚‛]/g, '$&$&')}'`;
