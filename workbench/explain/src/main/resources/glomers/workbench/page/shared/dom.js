// Makes elements. All text goes in as text, never as markup, because nodes decide some of it.

/** Makes an HTML element. Attributes that are functions become listeners; children that are strings become text. */
export function h(tag, attributes = {}, ...children) {
  const element = document.createElement(tag);
  // After "Back", a browser would restore what a control shows, but not what the page draws.
  if (tag === "select" || tag === "input") {
    element.setAttribute("autocomplete", "off");
  }
  for (const [name, value] of Object.entries(attributes)) {
    if (typeof value === "function") {
      element.addEventListener(name, value);
    } else if (value !== null && value !== undefined && value !== false) {
      element.setAttribute(name, value === true ? "" : value);
    }
  }
  element.append(...children.flat(Infinity).filter((child) => child !== null && child !== undefined));
  return element;
}

/** Sentences. Names of the program between backticks become code, a long path breaks after a slash, JSON before a key, and a time does not break. */
export function prose(text) {
  const pieces = (part) => part.replace(/(\d) (m?s)\b/g, "$1\u00a0$2").split(/(?<=\/)|(?<=,)(?=")/);
  return text.split(/`([^`]+)`/).map((part, i) => (i % 2 === 1 ? h("code", {}, part) : pieces(part).flatMap((piece) => [piece, h("wbr")]).slice(0, -1)));
}

/** A labelled list to choose from. An option is [value, text]; a third element of true selects it. */
export function choice(name, attributes, options, onChange) {
  const select = h("select", { ...attributes, change: () => onChange(select.value) }, options.map(([value, text, selected]) => h("option", { value, selected }, text)));
  return h("label", {}, `${name} `, select);
}

/** A numbered explanation. */
export function facts(sentences) {
  return h("ol", { class: "facts" }, sentences.map((sentence) => h("li", { class: "said" }, prose(sentence))));
}

/** A section of the page with a heading that links can point to. */
export function section(id, title, ...children) {
  return h("section", { id, "aria-labelledby": `${id}-title` }, h("h2", { id: `${id}-title` }, title), ...children);
}

/** A command after a button that copies it. It breaks between words, and not at the hyphens of a flag. @param {string | null} title */
export function commandLine(command, title = null) {
  const words = command.split(" ").flatMap((word) => [h("span", {}, word), " "]).slice(0, -1);
  return h("p", { class: "repeat" }, title === null ? null : h("span", {}, title), copyButton(command), h("code", {}, words));
}

/** A button that copies a text, and says that it did. */
function copyButton(text) {
  const button = h("button", { type: "button", class: "copy", "aria-live": "polite" }, "Copy");
  button.addEventListener("click", async () => {
    try {
      await navigator.clipboard.writeText(text);
      button.textContent = "Copied";
    } catch {
      button.textContent = "Select the text and copy it";
    }
    setTimeout(() => (button.textContent = "Copy"), 2000);
  });
  return button;
}

/** The one tooltip of the page. */
export const tooltip = {
  element: null,
  show(event, ...lines) {
    this.element ??= document.body.appendChild(h("div", { class: "tooltip", role: "status" }));
    this.element.replaceChildren(...lines.map((line) => h("div", {}, line)));
    this.element.hidden = false;
    const box = this.element.getBoundingClientRect();
    const left = Math.min(event.clientX + 14, window.innerWidth - box.width - 8);
    const below = event.clientY + 16;
    const top = below + box.height > window.innerHeight ? event.clientY - box.height - 12 : below;
    this.element.style.left = `${Math.max(4, left)}px`;
    this.element.style.top = `${Math.max(4, top)}px`;
  },
  hide() {
    if (this.element) {
      this.element.hidden = true;
    }
  },
};
