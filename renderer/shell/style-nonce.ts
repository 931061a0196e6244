// xterm.js writes style elements of its own. The page's policy takes only those that carry the nonce of this load, which the
// main process puts into the page; so each style element that a script makes gets it.
const nonce = document.querySelector<HTMLMetaElement>('meta[name="style-nonce"]')?.content ?? '';
const create = document.createElement.bind(document);

document.createElement = ((name: string, options?: ElementCreationOptions) => {
  const element = create(name, options);
  if (element instanceof HTMLStyleElement) element.nonce = nonce;
  return element;
}) as typeof document.createElement;

// xterm.js sets 24-bit and selection colours as style attributes on spans. The policy refuses the attribute
// but allows the same declarations through the CSS object model.
HTMLSpanElement.prototype.setAttribute = function (this: HTMLSpanElement, name: string, value: string): void {
  if (name === 'style') this.style.cssText = value;
  else Element.prototype.setAttribute.call(this, name, value);
};

export {};
