import { useTranslation } from 'react-i18next';
import { getScsiPortStatus, type ScsiPortStatus } from '#domain/selectors';
import { formatPortName } from '#report';
import { CheckboxField } from '../../../shell/controls/choice.tsx';
import { SelectField } from '../../../shell/controls/field.tsx';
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
  const { port, id, terminated, problem } = setting;
  return (
    <fieldset className="parts-set">
      <legend>{formatPortName(world, port)}</legend>
      <SelectField
        label={t('parts.scsiId')}
        isInline
        value={id}
        options={ids.map((each) => ({ id: each, label: String(each) }))}
        onChange={(chosen) => onSet({ type: 'setScsiId', port, id: chosen })}
      />
      <CheckboxField
        size="small"
        checked={terminated}
        onChange={(isChecked) => onSet({ type: 'setTermination', port, terminated: isChecked })}
      >
        {t('parts.terminated')}
      </CheckboxField>
      {problem !== null && <p className="parts-problem">▲ {t(`parts.bus.${problem}`)}</p>}
    </fieldset>
  );
}
