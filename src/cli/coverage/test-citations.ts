/** A fact ID and the title of the test that cites it. */
export interface Citation {
  readonly id: string;
  readonly title: string;
}

interface Token {
  readonly kind: 'text' | 'comment';
  readonly content: string;
  readonly from: number;
}

/**
 * Finds fact IDs in test titles and comments. Ignores other strings, comments before the first test, and
 * skipped tests. For a range of IDs, only the first and last are counted.
 */
export function findFactCitations(source: string): readonly Citation[] {
  const citations: Citation[] = [];
  let title: string | null = null;
  for (const { kind, content, from } of tokenize(source)) {
    if (kind === 'text') {
      const call = callBefore(source, from);
      if (call === null) continue;
      title = call === 'skipped' ? null : content;
    }
    if (title !== null) for (const id of idsIn(content)) citations.push({ id, title });
  }
  return citations;
}

const idsIn = (text: string): readonly string[] =>
  text.match(/\b(?:CM|GX|HW|WS|F2|[A-Z])-\d+[a-z]?\b/g) ?? [];

/** Classifies the call whose first argument starts at `from`. Returns null if it is not a test call. */
function callBefore(source: string, from: number): 'test' | 'skipped' | null {
  const before = source.slice(Math.max(0, from - 200), from).trimEnd();
  const direct = /(?:^|[^\w.$])(?:it|test|describe)((?:\.\w+)*)(?:<[^()]*>)?\($/.exec(before);
  if (direct !== null) {
    if (/\.(each|for)/.test(direct[1] ?? '')) return null;
    return /\.(skip|todo)/.test(direct[1] ?? '') ? 'skipped' : 'test';
  }
  return /\)\s*\($/.test(before) ? 'test' : null;
}

/**
 * Matches comments, strings and regular expressions, so that quotes and slashes inside them are skipped.
 * A slash starts a regular expression only after an operator or punctuation.
 */
const TOKENS =
  /\/\/(?<line>.*)|\/\*(?<block>[\s\S]*?)\*\/|'(?<single>(?:\\.|[^'\\\n])*)'|"(?<double>(?:\\.|[^"\\\n])*)"|`(?<template>(?:\\.|[^`\\])*)`|(?<=[(,=:[!&|?{};>]\s*)\/(?![/*])(?:\\.|\[(?:\\.|[^\]\\\n])*\]|[^/\\\n[])+\//g;

function* tokenize(source: string): Generator<Token> {
  for (const match of source.matchAll(TOKENS)) {
    const { line, block, single, double, template } = match.groups ?? {};
    const comment = line ?? block;
    const text = single ?? double ?? template;
    if (comment !== undefined) yield { kind: 'comment', content: comment, from: match.index };
    else if (text !== undefined) yield { kind: 'text', content: text, from: match.index };
  }
}
