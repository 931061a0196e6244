// Finds the five questions in a chapter's HTML. No other Markdown makes a section or a fold.
const PICTURE = /<section class="route quoted"[^]*?<\/section>/g;
const CLOSED_FOLD = /<details(?! open)[^>]*>(<summary class="question">[^]*?<\/summary>)?[^]*?<\/details>/g;

export const withoutRoute = (html: string): string => html.replaceAll(PICTURE, '');

/** What the reader sees before unfolding anything. The rest is not what the chapter is about. */
export const withoutFolded = (html: string): string => html.replaceAll(CLOSED_FOLD, '$1');
