/**
 * Picks the text in the page's language.
 * @param {string} ko
 * @param {string} en
 */
export function words(ko, en) {
  return document.documentElement.lang === "en" ? en : ko;
}
