import { type ReactNode, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { CommandResult } from '#domain';
import {
  Button,
  IpAddressField,
  type IpAddressFieldProps,
  MessageBox,
  PropertySheet,
  RadioGroup,
  useRetainedState,
} from '#ui';
import { ConfirmationBox } from '../shared/confirmation-box.tsx';
import { createDraft, type Draft } from '../shared/draft.ts';
import { getRejectionMessage, warningTexts } from '../shared/reason-text.ts';
import { AdvancedTcpipDialog } from './advanced-tcpip.tsx';
import { prefillMask, type TcpipForm, updateTcpipForm } from './tcpip-form.ts';

export interface TcpipPropertiesProps {
  readonly form: TcpipForm;
  /** Asks the engine to validate the proposed settings. */
  readonly validate: (form: TcpipForm) => CommandResult;
  readonly onOk: (form: TcpipForm) => void;
  readonly onCancel: () => void;
}

/**
 * The Internet Protocol (TCP/IP) Properties dialog, which edits the IP address, gateway and DNS servers. OK
 * passes the settings to the connection's property sheet without submitting them.
 */
export function TcpipProperties({ form, validate, onOk, onCancel }: TcpipPropertiesProps): ReactNode {
  const { t } = useTranslation('consoles-windows');
  const [draft, setDraft] = useRetainedState('tcpip.draft', form);
  const [isAdvanced, setAdvanced] = useState(false);
  const [message, setMessage] = useState<{ kind: 'error' | 'warning'; text: string } | null>(null);
  const fields = createDraft(draft, (patch) => setDraft((before) => updateTcpipForm(before, patch)));
  const result = validate(draft);
  const isTouched = JSON.stringify(draft) !== JSON.stringify(form);
  const ok = () => {
    const warnings = warningTexts(result);
    if (!result.ok) setMessage({ kind: 'error', text: getRejectionMessage(result) });
    else if (warnings.length > 0 && isTouched) setMessage({ kind: 'warning', text: warnings.join('\n') });
    else onOk(draft);
  };
  return (
    <>
      <PropertySheet
        title={t('network.tcpip.title')}
        tabs={[
          {
            id: 'general',
            label: t('network.tcpip.tab'),
            content: (
              <div className="k-stack">
                <p>{t('network.tcpip.intro')}</p>
                <AddressFields {...fields} onMaskFocus={() => setDraft(prefillMask)} />
                <DnsFields {...fields} />
                <div className="k-end">
                  <Button onPress={() => setAdvanced(true)}>{t('network.tcpip.advanced')}</Button>
                </div>
                <p className="k-validation" role="status">
                  {isTouched && !result.ok ? getRejectionMessage(result) : ''}
                </p>
              </div>
            ),
          },
        ]}
        onOk={ok}
        onCancel={onCancel}
      />
      {isAdvanced ? (
        <AdvancedTcpipDialog
          form={draft}
          validate={validate}
          // Validate against the original form, because the draft may contain incomplete addresses.
          validateWins={(server) => validate({ ...form, wins: [server] })}
          onOk={(next) => {
            setDraft(next);
            setAdvanced(false);
          }}
          onCancel={() => setAdvanced(false)}
        />
      ) : null}
      {message?.kind === 'error' ? (
        <MessageBox kind="error" title={t('network.error.title')} onAnswer={() => setMessage(null)}>
          {message.text}
        </MessageBox>
      ) : null}
      {message?.kind === 'warning' ? (
        <ConfirmationBox
          title={t('network.error.title')}
          isConfirmDefault
          onConfirm={() => onOk(draft)}
          onClose={() => setMessage(null)}
        >
          {message.text}
        </ConfirmationBox>
      ) : null}
    </>
  );
}

function AddressFields({ onMaskFocus, ...draft }: Draft<TcpipForm> & { onMaskFocus: () => void }): ReactNode {
  const { t } = useTranslation('consoles-windows');
  const isDisabled = draft.fields.isAutomatic;
  return (
    <div className="k-stack">
      <RadioGroup
        label={t('network.tcpip.addressMode')}
        labelPlacement="hidden"
        value={isDisabled ? 'automatic' : 'fixed'}
        onChange={(mode) => draft.change({ isAutomatic: mode === 'automatic' })}
        options={[
          { id: 'automatic', label: t('network.tcpip.automatic') },
          { id: 'fixed', label: t('network.tcpip.fixed') },
        ]}
      />
      <div className="k-fields">
        <AddressField {...draft.bind('address')} label={t('network.tcpip.address')} isDisabled={isDisabled} />
        <div onFocusCapture={onMaskFocus}>
          <AddressField {...draft.bind('mask')} label={t('network.tcpip.mask')} isDisabled={isDisabled} />
        </div>
        <AddressField {...draft.bind('gateway')} label={t('network.tcpip.gateway')} isDisabled={isDisabled} />
      </div>
    </div>
  );
}

function DnsFields({ fields, change, bind }: Draft<TcpipForm>): ReactNode {
  const { t } = useTranslation('consoles-windows');
  const isDisabled = fields.isDnsAutomatic;
  return (
    <div className="k-stack">
      <RadioGroup
        label={t('network.tcpip.dnsMode')}
        labelPlacement="hidden"
        value={isDisabled ? 'automatic' : 'fixed'}
        onChange={(mode) => change({ isDnsAutomatic: mode === 'automatic' })}
        options={[
          { id: 'automatic', label: t('network.tcpip.dnsAutomatic'), isDisabled: !fields.isAutomatic },
          { id: 'fixed', label: t('network.tcpip.dnsFixed') },
        ]}
      />
      <div className="k-fields">
        <AddressField
          {...bind('preferredDns')}
          label={t('network.tcpip.preferred')}
          isDisabled={isDisabled}
        />
        <AddressField
          {...bind('alternateDns')}
          label={t('network.tcpip.alternate')}
          isDisabled={isDisabled}
        />
      </div>
    </div>
  );
}

/** An address field that is blank while it is disabled, because the address is obtained automatically. */
function AddressField(props: IpAddressFieldProps): ReactNode {
  return <IpAddressField {...props} labelPlacement="side" value={props.isDisabled ? '' : props.value} />;
}
