// @ts-check
// Line breaks in Chinese titles. A browser breaks Chinese between any two characters, and so also inside a word.

const segmenter = new Intl.Segmenter("zh-Hans", { granularity: "word" });

/** Characters that the dictionary splits from the word that follows them, as in 两阶段 and 不可用. */
const PREFIX = /[一两三单双多不没未无非每第最新旧主从副预重再反去半全子读写已同自“（《]$/;

/** Words that the dictionary splits in other ways. */
const TERMS = /哈希|节点|手动|法定人数|看得到/g;

/**
 * The dictionary lacks many technical terms, and splits off their suffixes, as in 领导|者. So a single character stays with
 * the word before it, unless it follows punctuation.
 * @type {(text: string) => string[]}
 */
function phrasesOf(text) {
  /** @type {string[]} */
  const phrases = [];
  let previous = "";
  const terms = [...text.matchAll(TERMS)];
  for (const { segment, index } of segmenter.segment(text)) {
    const isInTerm = terms.some((term) => term.index < index && index < term.index + term[0].length);
    const isWord = terms.some((term) => term.index === index) || (/^\p{Script=Han}{2}/u.test(segment) && !isInTerm);
    const startsWord = isWord && !(previous.length === 1 && PREFIX.test(previous));
    const followsPause = /[，。：；、？！]/.test(previous) && /^[\p{L}\p{N}“（《]/u.test(segment);
    phrases.push(startsWord || followsPause ? segment : `${phrases.pop() ?? ""}${segment}`);
    previous = segment;
  }
  return phrases;
}

/**
 * Lets a title break only between phrases. A title without Chinese stays as it is.
 * @type {(escaped: string) => string}
 */
export const inPhrases = (escaped) => (/\p{Script=Han}/u.test(escaped) ? `<span class="phrases">${phrasesOf(escaped).join("<wbr>")}</span>` : escaped);

/**
 * Does that for each heading that is plain text.
 * @type {(html: string) => string}
 */
export const withPhrasedHeadings = (html) => html.replace(/(?<=<h[1-3](?: [^>]*)?>)[^<]+(?=<\/h[1-3]>)/g, inPhrases);
