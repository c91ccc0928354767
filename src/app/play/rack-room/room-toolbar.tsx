import { useTranslation } from 'react-i18next';
import type { DeviceId } from '#domain';
import type { RackSide, SelectedCableKind } from '#rack/model';
import { PlainButton } from '../../shell/controls/button.tsx';
import { SelectInput } from '../../shell/controls/input.tsx';

const cableOptions: readonly SelectedCableKind[] = ['auto', 'lan', 'crossover', 'fc', 'scsi', 'power'];

interface RoomToolbarProps {
  readonly side: RackSide;
  readonly hasShelf: boolean;
  /** Whether the level has SCSI ports, either installed or on the parts shelf. */
  readonly hasScsi: boolean;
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
  /** If it is set, a button for the wiring list replaces the advanced tools. */
  readonly onWiring?: (() => void) | undefined;
}

/** The rack room toolbar: cable selector, front/rear toggle and zoom controls. */
export function RoomToolbar(props: RoomToolbarProps) {
  const { t } = useTranslation('room');
  const other = t(`rackTools.${props.side === 'rear' ? 'front' : 'rear'}`);
  return (
    <div className="room-tools" role="toolbar" aria-label={t('rackTools.label')}>
      {props.hasShelf && props.onWiring === undefined && (
        <CableSelector cable={props.cable} hasScsi={props.hasScsi} onCable={props.onCable} />
      )}
      <div className="room-view" data-scroll-x>
        {props.onParts !== undefined && (
          <PlainButton className="room-tool" onPress={props.onParts}>
            {t('parts.title')}
          </PlainButton>
        )}
        <PlainButton
          className="room-tool"
          onPress={props.onFlip}
          aria-label={t('rackTools.flip', { side: other })}
        >
          ⇄ {other}
        </PlainButton>
        <PlainButton
          className="room-tool"
          onPress={() => props.onZoom(1.35)}
          aria-label={t('rackTools.zoomIn')}
        >
          +
        </PlainButton>
        <PlainButton
          className="room-tool"
          onPress={() => props.onZoom(1 / 1.35)}
          aria-label={t('rackTools.zoomOut')}
        >
          −
        </PlainButton>
        <PlainButton className="room-tool" onPress={props.onFit}>
          {t('rackTools.fit')}
        </PlainButton>
        {props.onWiring === undefined ? (
          <>
            <ZoomToDeviceSelect devices={props.devices} onZoomToDevice={props.onZoomToDevice} />
            <PlainButton
              className="room-tool"
              aria-pressed={props.showsLabels}
              onPress={props.onToggleLabels}
            >
              {t('rackTools.portNames')}
            </PlainButton>
          </>
        ) : (
          <PlainButton className="room-tool" onPress={props.onWiring}>
            {t('wiring.open')}
          </PlainButton>
        )}
      </div>
    </div>
  );
}

/** A drop-down list that zooms to a device. It keeps no selection, because the user can pan away. */
function ZoomToDeviceSelect(props: {
  readonly devices: readonly { readonly id: DeviceId; readonly name: string }[];
  readonly onZoomToDevice: (device: DeviceId) => void;
}) {
  const { t } = useTranslation('room');
  return (
    <SelectInput
      className="room-tool"
      value=""
      aria-label={t('rackTools.lookAt')}
      options={[
        { id: '', label: t('rackTools.lookAt'), isDisabled: true },
        ...props.devices.map(({ id, name }) => ({ id, label: name })),
      ]}
      onChange={(device) => device !== '' && props.onZoomToDevice(device)}
    />
  );
}

/** Selects the cable type. The color swatches also serve as a legend. */
function CableSelector(props: {
  readonly cable: SelectedCableKind;
  readonly hasScsi: boolean;
  readonly onCable: (cable: SelectedCableKind) => void;
}) {
  const { t } = useTranslation('room');
  return (
    <div className="room-shelf" data-scroll-x role="group" aria-label={t('rackTools.shelf')}>
      {cableOptions
        .filter((cable) => cable !== 'scsi' || props.hasScsi)
        .map((cable) => (
          <PlainButton
            key={cable}
            className="room-tool"
            aria-pressed={props.cable === cable}
            onPress={() => props.onCable(cable)}
          >
            <span className="room-swatch" data-cable={cable} aria-hidden="true" />
            {t(`rackTools.cable.${cable}`)}
          </PlainButton>
        ))}
    </div>
  );
}
