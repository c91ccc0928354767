import { useId } from 'react';
import { useTranslation } from 'react-i18next';
import { getScsiPortStatus, type ScsiPortStatus } from '#domain/selectors';
import { formatPortName } from '../../rack-room/port-text.ts';
import type { DeviceSectionProps } from './section-props.ts';

const ids = Array.from({ length: 16 }, (_, id) => id);

/** Edits the SCSI ID and termination of each controller in a server or array (T-15). */
export function ScsiSettingsEditor(props: DeviceSectionProps) {
  const { t } = useTranslation('room');
  const settings = props.device.ports.flatMap((port) => getScsiPortStatus(props.world, port) ?? []);
  return (
    <section className="parts-section" aria-labelledby="scsi-title">
      <h3 id="scsi-title">{t('parts.scsiTitle')}</h3>
      <p>{t('parts.scsiLead')}</p>
      {settings.map((setting) => (
        <ScsiFieldset key={setting.port} {...props} setting={setting} />
      ))}
    </section>
  );
}

function ScsiFieldset({ world, onSet, setting }: DeviceSectionProps & { readonly setting: ScsiPortStatus }) {
  const { t } = useTranslation('room');
  const field = useId();
  const { port, id, terminated, problem } = setting;
  return (
    <fieldset className="parts-set">
      <legend>{formatPortName(world, port)}</legend>
      <label htmlFor={field}>{t('parts.scsiId')}</label>
      <select
        id={field}
        className="app-select"
        value={id}
        onChange={(event) => onSet({ type: 'setScsiId', port, id: Number(event.target.value) })}
      >
        {ids.map((each) => (
          <option key={each} value={each}>
            {each}
          </option>
        ))}
      </select>
      <label className="parts-check">
        <input
          type="checkbox"
          checked={terminated}
          onChange={(event) => onSet({ type: 'setTermination', port, terminated: event.target.checked })}
        />
        {t('parts.terminated')}
      </label>
      {problem !== null && <p className="parts-problem">▲ {t(`parts.bus.${problem}`)}</p>}
    </fieldset>
  );
}
