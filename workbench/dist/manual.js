// @ts-check
// What the pages of the manual do: search, and copy code. Prism colours the code by itself.

/** @typedef {{page: string, title: string, link: string, text: string}} Section */

const { lunr, sections } = /** @type {{lunr: any, sections: Section[]}} */ (/** @type {unknown} */ (window));
const MOST = 12; // sections that a search lists

/** An index that finds hyphenated names, such as not-everywhere, as a whole and by their parts. */
function makeIndex() {
  lunr.tokenizer.separator = /[^\w-]+/;
  // Lunr merges the states of its word graph by this key. Its own key joins labels and ids without a separator, so it
  // confuses states whose labels are digits, and a search for a number can throw.
  lunr.TokenSet.prototype.toString = function () {
    return JSON.stringify([this.final, Object.entries(this.edges).map(([label, next]) => [label, next.id])]);
  };
  return lunr(function (/** @type {any} */ builder) {
    builder.ref("place");
    builder.field("title", { boost: 5 });
    builder.field("text");
    sections.forEach(({ title, text }, place) =>
      builder.add({ place, title, text: text.replace(/\S+-\S+/g, (name) => `${name} ${name.replaceAll("-", " ")}`) }),
    );
  });
}

/** The sections with the words that were typed: first what has them in its title, then the glossary, then other sections that have them as typed. @param {string} typed */
function find(typed) {
  index ??= makeIndex();
  const words = typed.toLowerCase().match(/\w+(-\w+)*/g) ?? [];
  const hits = index.query((/** @type {any} */ query) => {
    for (const word of words) {
      query.term(lunr.tokenizer(word), { boost: 10 });
      query.term(word, { wildcard: lunr.Query.wildcard.TRAILING, usePipeline: false });
    }
  });
  /** @type {Section[]} */
  const found = hits.map((/** @type {{ref: string}} */ hit) => sections[Number(hit.ref)]);
  const has = (/** @type {string} */ text) => text.toLowerCase().includes(typed.toLowerCase());
  const rank = (/** @type {Section} */ { title, link, text }) =>
    has(title) ? 0 : !has(text) ? 3 : link.startsWith("glossary.html") ? 1 : 2;
  // A query without words, such as "--", matches every section.
  return found.filter(({ text }) => words.length > 0 || has(text)).sort((a, b) => rank(a) - rank(b)).slice(0, MOST);
}

/** @type {any} */
let index; // once somebody searches
const search = /** @type {HTMLInputElement} */ (document.querySelector("search input"));
const menu = /** @type {HTMLElement} */ (document.querySelector("nav"));
const list = /** @type {HTMLOListElement} */ (document.querySelector("search ol"));

search.addEventListener("input", () => {
  const typed = search.value.trim();
  list.replaceChildren(
    ...(typed === "" ? [] : find(typed)).map(({ page, title, link, text }) => {
      const item = document.createElement("li");
      const anchor = item.appendChild(document.createElement("a"));
      // The browser marks the words and scrolls to them, where the section has them as typed.
      const words = text.toLowerCase().includes(typed.toLowerCase()) ? `:~:text=${encodeURIComponent(typed).replaceAll("-", "%2D")}` : "";
      anchor.href = document.body.dataset.root + link + words;
      anchor.textContent = title;
      if (title !== page) {
        item.append(` ${page}`);
      }
      return item;
    }),
  );
  if (typed !== "" && list.childElementCount === 0) {
    list.append("No pages match your search.");
  }
});

document.addEventListener("keydown", (event) => {
  if (event.key === "/" && document.activeElement !== search) {
    event.preventDefault();
    if (search.offsetParent === null) {
      menu.showPopover();
    }
    search.focus();
  }
});

menu.addEventListener("click", ({ target }) => {
  if (target instanceof window.HTMLAnchorElement) {
    menu.togglePopover(false);
  }
});

/** Where the text of a line begins: after its label, or after its blanks. @param {string} line */
function start(line) {
  return (/^ {2}\S+(?: \S+){0,2} {2,}|^ */.exec(line.replace(/<[^>]*>/g, "")) ?? [""])[0].length;
}

// What does not fit into a line goes on below its text, on a wide screen. The columns of a table stay as they are.
for (const output of document.querySelectorAll("pre.console code")) {
  if (!/^ +\d* \| /m.test(output.textContent ?? "")) {
    const lines = output.innerHTML.replace(/\n$/, "").split("\n");
    output.innerHTML = lines.map((line) => `<span class="output" style="--start: ${start(line)}ch">${line}\n</span>`).join("");
  }
}

for (const block of document.querySelectorAll("main pre")) {
  const button = document.createElement("button");
  button.textContent = "Copy";
  button.addEventListener("click", async () => {
    const commands = [...block.querySelectorAll("kbd")].map((command) => command.textContent);
    const code = block.querySelector("code")?.textContent ?? "";
    await navigator.clipboard.writeText(commands.length > 0 ? commands.join("\n") : code);
    button.textContent = "Copied";
    setTimeout(() => (button.textContent = "Copy"), 1500);
  });
  const frame = document.createElement("div");
  frame.className = "code";
  block.replaceWith(frame);
  frame.append(block, button);
}
