// Builds elements, and brings those on the page up to date. A string always becomes text, never markup.

/** @typedef {Node | string | number | false | null | undefined} Leaf */
/** @typedef {Leaf | Leaf[] | (Leaf | Leaf[])[]} Child */
/** @typedef {Record<string, string | number | boolean | null | undefined>} Attributes */

const SVG_TAGS = new Set(['svg', 'g', 'path', 'rect', 'text', 'title', 'defs', 'pattern']);

/**
 * @param {string} name a tag, with classes behind dots
 * @param {Attributes} [attributes] false and null leave one out
 * @param {...Child} children
 * @returns {Element}
 */
export function h(name, attributes = {}, ...children) {
  const [tag = 'div', ...classes] = name.split('.');
  const element = SVG_TAGS.has(tag)
    ? document.createElementNS('http://www.w3.org/2000/svg', tag)
    : document.createElement(tag);
  element.classList.add(...classes.filter(Boolean));
  for (const [key, value] of Object.entries(attributes)) {
    if (value !== false && value !== null && value !== undefined) element.setAttribute(key, value === true ? '' : `${value}`);
  }
  for (const child of children.flat(2)) {
    if (child instanceof Node) element.append(child);
    else if (child || child === 0) element.append(`${child}`);
  }
  return element;
}

/**
 * Gives an element new content with the fewest changes, so that focus, selection and open details stay. The content of
 * an element with `data-chart` belongs to its chart. Elements with different `data-key` never turn into each other.
 *
 * @param {Element} parent
 * @param {...Child} content
 */
export function show(parent, ...content) {
  patchChildren(parent, h('div', {}, ...content));
}

/** @param {Element} present @param {Element} wanted */
function patchChildren(present, wanted) {
  let old = present.firstChild;
  for (const next of [...wanted.childNodes]) {
    const key = keyOf(next);
    if (key !== null) {
      // What stands before a known element has gone. Moving the element itself would take its focus.
      let known = old;
      while (known && keyOf(known) !== key) known = known.nextSibling;
      while (known && old && old !== known) old = remove(old);
    }
    if (old && old.nodeName === next.nodeName && keyOf(old) === key) {
      patch(old, next);
      old = old.nextSibling;
    } else {
      present.insertBefore(next, old);
    }
  }
  while (old) old = remove(old);
}

/** @param {ChildNode} node @returns {ChildNode | null} the next one */
function remove(node) {
  const next = node.nextSibling;
  node.remove();
  return next;
}

/** @param {Node} node */
function keyOf(node) {
  return node instanceof Element ? (node.getAttribute('data-key') ?? node.getAttribute('data-chart')) : null;
}

/** @param {Node} present @param {Node} wanted */
function patch(present, wanted) {
  if (!(present instanceof Element && wanted instanceof Element)) {
    if (present.nodeValue !== wanted.nodeValue) present.nodeValue = wanted.nodeValue;
    return;
  }
  for (const { name } of [...present.attributes]) {
    if (!wanted.hasAttribute(name) && name !== 'open') present.removeAttribute(name);
  }
  for (const { name, value } of wanted.attributes) {
    if (present.getAttribute(name) !== value) present.setAttribute(name, value);
  }
  if (!wanted.hasAttribute('data-chart')) patchChildren(present, wanted);
}
