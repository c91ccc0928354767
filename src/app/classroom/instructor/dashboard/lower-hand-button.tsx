import { useTranslation } from 'react-i18next';
import { type ClassSnapshot, labRoutes } from '#api';
import { type DeskOverview, getDeskStatus } from '#classroom';
import { ApiPostButton } from '../controls/action-button.tsx';
import { withRandomCommandId } from '../data/instructor-commands.ts';

/** Lowers a desk's raised hand. It renders nothing for any other desk. */
export function LowerHandButton(props: { readonly desk: DeskOverview; readonly snapshot: ClassSnapshot }) {
  const { t } = useTranslation('class');
  const { desk, snapshot } = props;
  if (getDeskStatus(desk, snapshot.clock) !== 'hand') return null;
  return (
    <ApiPostButton
      label={t('desk.lowerHand')}
      subject={desk.name}
      call={labRoutes.sendCommand({
        id: snapshot.class.id,
        body: withRandomCommandId({ to: [desk.id], at: null, lowerHand: true }),
      })}
    />
  );
}
