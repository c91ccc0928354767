import { exitCodes, type Output, reportUsage } from '../output.ts';
import { proofsHere } from './coverage.ts';
import { FAMILIES, factTitles } from './fact-titles.ts';
import reasons from './reasons.json' with { type: 'json' };

const why: Readonly<Record<string, string>> = reasons;

/** `fact`: what an id such as P-16 means and which tests prove it; of a letter all titles; of nothing the letters. */
export function fact(words: readonly string[], output: Output): number {
  const wanted = words.map(spelling);
  const unknown = wanted.find((id) => !Object.hasOwn(FAMILIES, id) && !Object.hasOwn(factTitles, id));
  if (unknown !== undefined)
    return reportUsage(output, {
      message: `There is no fact "${unknown}".`,
      remedy: `Write an id such as P-16, or a letter for all of its facts: ${Object.keys(FAMILIES).join(' ')}.`,
    });
  if (wanted.length === 0)
    for (const [letter, name] of Object.entries(FAMILIES)) output.line(`${letter}  ${name}`);
  for (const letter of wanted.filter((id) => Object.hasOwn(FAMILIES, id)))
    for (const [id, title] of Object.entries(factTitles))
      if (id.startsWith(`${letter}-`)) output.line(titleLine(id, title));
  const ids = wanted.filter((id) => Object.hasOwn(factTitles, id));
  return ids.length === 0 ? exitCodes.ok : tellProofs(ids, output);
}

/** `p-16` and `E-39A` as the code writes them. */
const spelling = (word: string): string =>
  word.toLowerCase().replace(/^(?:gx|.)/, (family) => family.toUpperCase());

const titleLine = (id: string, title: string): string => `${id.padEnd(6)}${title}`;

function tellProofs(ids: readonly string[], output: Output): number {
  const proofs = proofsHere(output);
  if (!proofs.ok) return proofs.error;
  for (const id of ids) {
    output.line(titleLine(id, factTitles[id] ?? ''));
    const none = `no proof: ${why[id] ?? 'no test cites it'}`;
    for (const proof of proofs.value.get(id) ?? [none]) output.line(`        ${proof}`);
  }
  return exitCodes.ok;
}
