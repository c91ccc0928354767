import { useTranslation } from 'react-i18next';
import { SegmentedControl } from '../../shell/controls/segmented-control.tsx';

const roomLayoutChoices = ['both', 'rack', 'cluster'] as const;

/** The parts of the rack room that are shown: the racks, the cluster view or both. */
export type RoomLayoutChoice = (typeof roomLayoutChoices)[number];

/** The narrowest room, in CSS pixels, in which the racks and the cluster view are both usable. */
export const SIDE_BY_SIDE_MIN_WIDTH = 960;

/** Switches between the racks, the cluster view and, if the room is wide enough, both. */
export function RoomLayoutSwitch(props: {
  readonly layout: RoomLayoutChoice;
  readonly isWide: boolean;
  readonly onLayout: (layout: RoomLayoutChoice) => void;
}) {
  const { t } = useTranslation('cluster-view');
  const { isWide, onLayout } = props;
  return (
    <div className="room-bar">
      <SegmentedControl
        label={t('layout.label')}
        value={props.layout}
        onChange={onLayout}
        segments={roomLayoutChoices
          .filter((id) => isWide || id !== 'both')
          .map((id) => ({ id, label: t(`layout.${id}`) }))}
      />
    </div>
  );
}
