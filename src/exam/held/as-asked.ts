import { shuffled } from '#kernel';
import type { Answer } from '../answer.ts';
import type { ItemText, PracticeItem } from '../item-schema.ts';

type Option = PracticeItem['options'][number];

const letterOf = (place: number): string => String.fromCharCode(97 + place);

/** The options in the order in which they are sent, and their partners in another one: in the file both tell what is right. */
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
 * A question as a candidate gets it before his end: nothing in it tells what is right, neither a key nor a reason, an id or an order.
 *
 * @param salt nothing that the candidate knows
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

/** What an answer to a question as it was asked says of the question as it is written. */
export function asMeant(item: PracticeItem, answer: Answer, salt: number): Answer {
  const { options, partners } = sentOrder(item, salt);
  const named = (order: readonly Option[], letter: string | undefined) =>
    order.find((_, place) => letterOf(place) === letter)?.id;
  if (item.kind !== 'match') return answer.flatMap((letter) => named(options, letter) ?? []);
  if (answer.length === 0) return [];
  return item.options.map((option) => named(partners, answer[options.indexOf(option)]) ?? '');
}
