import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { type IscsiPortal, listStorageArrayPortals } from '#domain/selectors';
import { formatPortName } from '#report';
import { ActionButton } from '../../../shell/controls/button.tsx';
import { InputField } from '../../../shell/controls/field.tsx';
import type { DeviceSectionProps } from './section-props.ts';

/** Edits the addresses of an array's iSCSI ports, to which initiators connect (T-18). */
export function IscsiPortEditor(props: DeviceSectionProps) {
  const { t } = useTranslation('room');
  return (
    <section className="parts-section" aria-labelledby="iscsi-title">
      <h3 id="iscsi-title">{t('parts.iscsiTitle')}</h3>
      <p>{t('parts.iscsiLead')}</p>
      {listStorageArrayPortals(props.world, props.device.id).map((portal) => (
        <IscsiPort key={portal.port} {...props} portal={portal} />
      ))}
    </section>
  );
}

function IscsiPort({ world, onSet, portal }: DeviceSectionProps & { readonly portal: IscsiPortal }) {
  const { t } = useTranslation('room');
  const [address, setAddress] = useState(portal.address);
  const [mask, setMask] = useState(portal.mask);
  const name = formatPortName(world, portal.port);
  return (
    <fieldset className="parts-set">
      <legend>{name}</legend>
      <InputField
        label={t('parts.iscsiAddress')}
        isInline
        value={address}
        inputMode="decimal"
        size={15}
        onChange={setAddress}
      />
      <InputField
        label={t('parts.iscsiMask')}
        isInline
        value={mask}
        inputMode="decimal"
        size={15}
        onChange={setMask}
      />
      <ActionButton
        aria-label={t('parts.iscsiSetNamed', { port: name })}
        onPress={() =>
          onSet({ type: 'setPortalAddress', port: portal.port, address: address.trim(), mask: mask.trim() })
        }
      >
        {t('parts.iscsiSet')}
      </ActionButton>
    </fieldset>
  );
}
