import { useTranslation } from 'react-i18next';
import type { DeviceId } from '#domain';
import type { RackSide, SelectedCableKind } from '#rack/model';
import { ActionButton } from '../../shell/controls/button.tsx';
import { type MenuAction, MenuButton } from '../../shell/controls/menu.tsx';

const ZOOM_FACTOR = 1.35;

interface RoomToolbarProps {
  readonly side: RackSide;
  /** The cable types to choose from. Empty until the trainee has picked up a cable. */
  readonly cables: readonly SelectedCableKind[];
  readonly cable: SelectedCableKind;
  readonly showsLabels: boolean;
  /** The devices that the user can zoom to. */
  readonly devices: readonly { readonly id: DeviceId; readonly name: string }[];
  readonly onFlip: () => void;
  readonly onCable: (cable: SelectedCableKind) => void;
  readonly onToggleLabels: () => void;
  readonly onZoom: (factor: number) => void;
  readonly onFit: () => void;
  readonly onZoomToDevice: (device: DeviceId) => void;
  /** Opens the parts shelf. Undefined if the level has none. */
  readonly onParts?: (() => void) | undefined;
  readonly onWiring?: (() => void) | undefined;
}

/** The rack room toolbar: the side, the view options, the wiring list and, when needed, parts and cable types. */
export function RoomToolbar(props: RoomToolbarProps) {
  const { t } = useTranslation('room');
  const other = t(`rackTools.${props.side === 'rear' ? 'front' : 'rear'}`);
  const viewActions: readonly MenuAction[] = [
    { label: t('rackTools.fit'), onAction: props.onFit },
    { label: t('rackTools.zoomIn'), onAction: () => props.onZoom(ZOOM_FACTOR) },
    { label: t('rackTools.zoomOut'), onAction: () => props.onZoom(1 / ZOOM_FACTOR) },
    {
      label: t(props.showsLabels ? 'rackTools.hideNames' : 'rackTools.portNames'),
      onAction: props.onToggleLabels,
    },
    ...props.devices.map(({ id, name }) => ({
      label: t('rackTools.lookAt', { device: name }),
      onAction: () => props.onZoomToDevice(id),
    })),
  ];
  return (
    <div className="room-tools" role="toolbar" aria-label={t('rackTools.label')} data-scroll-x>
      <ActionButton size="small" onPress={props.onFlip} aria-label={t('rackTools.flip', { side: other })}>
        ⇄ {other}
      </ActionButton>
      <MenuButton className="room-view" size="small" actions={viewActions}>
        {t('rackTools.view')} <span aria-hidden="true">▾</span>
      </MenuButton>
      {props.onWiring !== undefined && (
        <ActionButton className="room-wiring" size="small" onPress={props.onWiring}>
          {t('wiring.open')}
        </ActionButton>
      )}
      {props.onParts !== undefined && (
        <ActionButton size="small" onPress={props.onParts}>
          {t('parts.title')}
        </ActionButton>
      )}
      {props.cables.length > 0 && (
        <MenuButton
          size="small"
          actions={props.cables.map((cable) => ({
            label: t(`rackTools.cable.${cable}`),
            onAction: () => props.onCable(cable),
          }))}
        >
          <span className="room-swatch" data-cable={props.cable} aria-hidden="true" />
          {t('rackTools.shelf')}: {t(`rackTools.cable.${props.cable}`)} <span aria-hidden="true">▾</span>
        </MenuButton>
      )}
    </div>
  );
}
