import { shuffled } from '#kernel';
import type { Answer } from '../answer.ts';
import type { ItemText, PracticeItem } from '../item-schema.ts';

type Option = PracticeItem['options'][number];

const letterOf = (place: number): string => String.fromCharCode(97 + place);

/**
 * Shuffles the options and their partners independently, because their order in the file reveals the answer.
 */
const sentOrder = (
  { id, options }: PracticeItem,
  salt: number,
): { readonly options: readonly Option[]; readonly partners: readonly Option[] } => ({
  options: shuffled(options, salt, `${id} sent`),
  partners: shuffled(options, salt, `${id} sent partners`),
});

const renamed = (order: readonly Option[], texts: Readonly<Record<string, string>>) =>
  Object.fromEntries(order.map(({ id }, place) => [letterOf(place), texts[id] ?? '']));

/**
 * Returns the version of a question that a candidate receives during the exam. It omits everything that could
 * reveal the answer: the key, the explanations, and the original IDs and order.
 *
 * @param salt a value that is never sent to the candidate
 */
export function asAsked(item: PracticeItem, id: string, salt: number): PracticeItem {
  const { options, partners } = sentOrder(item, salt);
  const texts = Object.entries(item.text).map(([language, text]): [string, ItemText] => [
    language,
    {
      question: text.question,
      options: renamed(options, text.options),
      why: {},
      ...(text.story === undefined ? {} : { story: text.story }),
      ...(text.partners === undefined ? {} : { partners: renamed(partners, text.partners) }),
    },
  ]);
  return {
    id,
    kind: item.kind,
    objective: item.objective,
    ...(item.screen === undefined ? {} : { screen: item.screen }),
    options: options.map(({ at }, place) => ({
      id: letterOf(place),
      isRight: false,
      ...(at === undefined ? {} : { at }),
    })),
    text: Object.fromEntries(texts),
  };
}

/** Maps the option letters in an answer to a masked question back to the original option IDs. */
export function asMeant(item: PracticeItem, answer: Answer, salt: number): Answer {
  const { options, partners } = sentOrder(item, salt);
  const named = (order: readonly Option[], letter: string | undefined) =>
    order.find((_, place) => letterOf(place) === letter)?.id;
  if (item.kind !== 'match') return answer.flatMap((letter) => named(options, letter) ?? []);
  if (answer.length === 0) return [];
  return item.options.map((option) => named(partners, answer[options.indexOf(option)]) ?? '');
}
