type Attributes = Readonly<Record<string, string | number | undefined>>;

export function svgElement(name: string, attributes: Attributes, ...children: readonly (Node | string)[]): SVGElement {
  const element = document.createElementNS('http://www.w3.org/2000/svg', name);
  for (const [key, value] of Object.entries(attributes))
    if (value !== undefined) element.setAttribute(key, String(typeof value === 'number' ? +value.toFixed(2) : value));
  element.append(...children);
  return element;
}
