import { type ReactNode, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { BoundAddress, CommandResult } from '#domain';
import { Button, FormDialog, IpAddressField, ListBox } from '#ui';
import { defaultSubnetMask } from './default-subnet-mask.ts';
import { useDraft } from './draft.ts';
import { getRejectionMessage } from './reason-text.ts';

export interface IpAddressListEditorProps {
  readonly label: string;
  readonly addresses: readonly BoundAddress[];
  /** Asks the engine to validate a proposed address list. */
  readonly validate: (addresses: readonly BoundAddress[]) => CommandResult;
  readonly onChange: (addresses: readonly BoundAddress[]) => void;
  /** If set, the list is read-only and this text explains why. */
  readonly blocked?: string | undefined;
  /** If set, the first address is read-only and this text explains why. */
  readonly firstBlocked?: string;
}

/** A list of IP addresses and subnet masks with Add, Edit and Remove buttons. */
export function IpAddressListEditor(props: IpAddressListEditorProps): ReactNode {
  const { label, addresses, validate, onChange, blocked } = props;
  const { t } = useTranslation('consoles-windows');
  const [selected, setSelected] = useState(0);
  const [editing, setEditing] = useState<number | null>(null);
  const at = Math.min(selected, addresses.length - 1);
  const emptyReason = addresses.length === 0 ? t('network.ipSettings.none') : undefined;
  const reason = blocked ?? emptyReason ?? (at === 0 ? props.firstBlocked : undefined);
  const edited = (bound: BoundAddress) =>
    editing === addresses.length ? [...addresses, bound] : addresses.with(editing ?? 0, bound);
  return (
    <div className="k-stack">
      <ListBox
        label={label}
        options={addresses.map(({ address, mask }, index) => ({
          id: String(index),
          label: t('network.ipSettings.line', { address, mask }),
        }))}
        selectedIds={at < 0 ? [] : [String(at)]}
        onSelect={([id]) => id !== undefined && setSelected(Number(id))}
        emptyText={blocked ?? t('network.noAddress')}
        rows={4}
      />
      <div className="k-row">
        <Button
          isDisabled={blocked !== undefined}
          reason={blocked}
          onPress={() => setEditing(addresses.length)}
        >
          {t('network.advanced.add')}
        </Button>
        <Button isDisabled={reason !== undefined} reason={reason} onPress={() => setEditing(at)}>
          {t('network.advanced.edit')}
        </Button>
        <Button
          keepsFocus
          isDisabled={reason !== undefined}
          reason={reason}
          onPress={() => onChange(addresses.toSpliced(at, 1))}
        >
          {t('network.advanced.remove')}
        </Button>
      </div>
      {editing === null ? null : (
        <AddressDialog
          before={addresses[editing]}
          validate={(bound) => validate(edited(bound))}
          onOk={(bound) => {
            onChange(edited(bound));
            setSelected(editing);
            setEditing(null);
          }}
          onClose={() => setEditing(null)}
        />
      )}
    </div>
  );
}

interface AddressDialogProps {
  /** The address being edited, or undefined when adding one. */
  readonly before: BoundAddress | undefined;
  readonly validate: (bound: BoundAddress) => CommandResult;
  readonly onOk: (bound: BoundAddress) => void;
  readonly onClose: () => void;
}

/** The TCP/IP Address dialog, which adds or edits an address and its subnet mask. */
function AddressDialog({ before, validate, onOk, onClose }: AddressDialogProps): ReactNode {
  const { t } = useTranslation(['consoles-windows', 'ui']);
  const { fields: bound, change, bind } = useDraft<BoundAddress>(before ?? { address: '', mask: '' });
  const result = validate(bound);
  // Show only address and mask errors here. The parent page reports the others.
  const isInvalid = !result.ok && /^(address|mask)\./.test(result.reason);
  const errorText = isInvalid ? getRejectionMessage(result) : undefined;
  const isTouched = bound.address !== (before?.address ?? '');
  const fillMask = () => bound.mask === '' && change({ mask: defaultSubnetMask(bound.address) });
  return (
    <FormDialog
      title={t('network.ipSettings.dialog')}
      width={24}
      okLabel={t(before === undefined ? 'network.advanced.addWins' : 'ui:button.ok')}
      blockedReason={errorText}
      onOk={() => onOk(bound)}
      onCancel={onClose}
    >
      <div className="k-fields">
        <IpAddressField label={t('network.tcpip.address')} labelPlacement="side" {...bind('address')} />
        <div onFocusCapture={fillMask}>
          <IpAddressField label={t('network.tcpip.mask')} labelPlacement="side" {...bind('mask')} />
        </div>
      </div>
      <p className="k-validation" role="status">
        {isTouched ? errorText : ''}
      </p>
    </FormDialog>
  );
}
