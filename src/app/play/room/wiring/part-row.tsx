import { useTranslation } from 'react-i18next';
import type { World } from '#domain';
import { getPartLed, isPartTagged, type Part } from '#domain/selectors';
import type { Session } from '#session';
import { getPartAction } from '../../rack-room/part-action.ts';
import {
  formatBayAssignment,
  formatContents,
  formatPartName,
  formatSlotLabel,
} from '../../rack-room/part-text.ts';
import { LedText } from '../repair/led-text.tsx';
import { CellButton } from './cell-button.tsx';

/** A part's row in the wiring list. It shows only what anyone can see at the rack. */
export function PartRow(props: {
  readonly session: Session;
  readonly world: World;
  readonly part: Part;
  readonly onInstall: (part: Part) => void;
  readonly onInspect: (part: Part) => void;
}) {
  const { t } = useTranslation('room');
  const { session, world, part } = props;
  const action = getPartAction(session, world, part, () => props.onInstall(part));
  return (
    <tr className="wiring-part" data-part={part.name}>
      <th scope="row" tabIndex={-1} data-cell="">
        <span className="u-hidden">{world.entities.device[part.device]?.name} </span>
        {formatSlotLabel(world, part)}
      </th>
      <td tabIndex={-1} data-cell="">
        <span className="wiring-contents">{formatContents(world, part)}</span>
        {part.kind === 'drive' && (
          <span className="wiring-assignment"> {formatBayAssignment(world, part)}</span>
        )}
        <PartTag world={world} part={part} />
      </td>
      <td tabIndex={-1} data-cell="">
        <LedText led={getPartLed(world, part)} />
      </td>
      <td>{action !== null && <CellButton className="wiring-repair" {...action} />}</td>
      <td>
        <CellButton
          kind="quiet"
          label={t('repair.inspectNamed', { part: formatPartName(part.name) })}
          text={t('repair.inspect')}
          onPress={() => props.onInspect(part)}
        />
      </td>
    </tr>
  );
}

export function PartTag({ world, part }: { readonly world: World; readonly part: Part }) {
  const { t } = useTranslation('room');
  if (!isPartTagged(world, part)) return null;
  return (
    <>
      {' '}
      <span className="wiring-tag">{t('repair.tag')}</span>
    </>
  );
}
