import type { World } from '#domain';
import { findCableRoute, getPartState, getSparesCart, type Part } from '#domain/selectors';
import { t } from '#i18n';
import type { Session } from '#session';
import { removePart } from './part-commands.ts';
import { getPartTextValues } from './part-text.ts';

/** The text, accessible name and effect of a part's button. */
export interface PartAction {
  readonly text: string;
  readonly label: string;
  readonly onPress: () => void;
}

/** Returns the action that a slot offers now. A cable has one only if the cart holds a cable. */
export function getPartAction(
  session: Session,
  world: World,
  part: Part,
  openInstallDialog: () => void,
): PartAction | null {
  const isEmpty = getPartState(world, part) === 'Absent';
  const action = (id: 'remove' | 'install' | 'replace', onPress: () => void) => ({
    text: t(`room:repair.${id}`),
    label: t(`room:repair.${id}Named`, getPartTextValues(part)),
    onPress,
  });
  if (part.kind !== 'cable')
    return isEmpty
      ? action('install', openInstallDialog)
      : action('remove', () => removePart(session, part.name));
  if (isEmpty) return findCableRoute(world, part) === undefined ? null : action('install', openInstallDialog);
  const { stock, removed } = getSparesCart(world);
  const hasSpare = [...stock.filter(({ left }) => left !== 0), ...removed].some(
    ({ kind }) => kind === 'cable',
  );
  return hasSpare ? action('replace', openInstallDialog) : null;
}
