// A browser's translator must leave alone what the reader will type or search for.

const LITERAL = 'code, pre, kbd, samp, span.part, .lesson-figure .slot, .lesson-figure .own';
/** Svelte replaces these only as a whole, so their text may be split. */
const RUNNING_TEXT = ':is(main .prose, main h1, main h2, main h3, figcaption, .outcome [data-variant])';

const COMPONENTS = /\b(?:kube(?:-[a-z]+)+|kube(?:ctl|let|adm)|cloud-controller-manager|etcd|containerd)\b/;
const KINDS =
  /\b(?:Pod|Node|Deployment|Service|Job|Secret|Namespace|Role|Lease|Event|Gateway|Ingress|Kustomization)(?:e?s)?\b/;
/** Such as ConfigMap, HTTPRoute and CrashLoopBackOff. */
const CAMEL_CASE = /\b(?:[A-Z][a-z]+[A-Z]|[A-Z]{3,}[a-z]{2})\w*/;
const NAME = new RegExp([COMPONENTS, KINDS, CAMEL_CASE].map(({ source }) => source).join('|'), 'g');

const within = (root: Element, selector: string): Element[] => [
  ...(root.matches(selector) ? [root] : []),
  ...root.querySelectorAll(selector),
];

function wrapNames(text: Text): void {
  // From the end, so that the earlier positions stay valid.
  for (const { 0: name, index } of [...text.data.matchAll(NAME)].reverse()) {
    const own = text.splitText(index);
    own.splitText(name.length);
    const kept = document.createElement('span');
    kept.setAttribute('translate', 'no');
    own.replaceWith(kept);
    kept.append(own);
  }
}

function mark(root: Element): void {
  for (const literal of within(root, LITERAL)) literal.setAttribute('translate', 'no');
  const walker = document.createTreeWalker(root, NodeFilter.SHOW_TEXT);
  const texts: Text[] = [];
  while (walker.nextNode()) texts.push(walker.currentNode as Text);
  for (const text of texts) {
    const parent = text.parentElement!;
    if (parent.closest(RUNNING_TEXT) && !parent.closest('[translate=no], svg')) wrapNames(text);
  }
}

/** Marks commands, listings, drawings and the names of components and kinds, also those drawn later. Returns what stops it. */
export function keepNames(root: Element): () => void {
  mark(root);
  const observer = new MutationObserver((changes) => {
    const added = changes.flatMap(({ addedNodes }) => [...addedNodes]);
    for (const node of added) if (node instanceof Element && node.isConnected) mark(node);
  });
  observer.observe(root, { childList: true, subtree: true });
  return () => observer.disconnect();
}
