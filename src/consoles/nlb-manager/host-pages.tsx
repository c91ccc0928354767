import { type ReactNode, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { World } from '#domain';
import { Button, CheckBox, ListView, NumberField, Select, TextField } from '#ui';
import type { Draft } from '../shared/draft.ts';
import { type ListedAdapter, listHostAdapters, type NlbFields, resolveToComputerName } from './nlb-form.ts';

interface HostPageProps extends Draft<NlbFields> {
  readonly world: World;
}

/** The Connect page, which selects the new host and its NLB cluster adapter. */
export function ConnectPage({ world, fields, change }: HostPageProps): ReactNode {
  const { t } = useTranslation('consoles-nlb');
  const [isUnknown, setUnknown] = useState(false);
  const connect = () => {
    const node = resolveToComputerName(world, fields.host);
    setUnknown(node === undefined);
    const [first] = node === undefined ? [] : listHostAdapters(world, node);
    change({ node: node ?? '', adapter: first?.id ?? '' });
  };
  return (
    <div className="k-stack">
      <p>{t('connect.intro')}</p>
      <div className="k-pair">
        <TextField
          label={t('connect.host')}
          value={fields.host}
          onChange={(host) => change({ host, node: '', adapter: '' })}
          error={isUnknown ? t('connect.unknown') : undefined}
          shouldFocus
        />
        <Button onPress={connect} isDisabled={fields.host.trim() === ''} reason={t('connect.nothing')}>
          {t('connect.connect')}
        </Button>
      </div>
      <p>{t('connect.interfaces')}</p>
      <ListView
        label={t('connect.interfaces')}
        rows={listHostAdapters(world, fields.node)}
        columns={[
          { id: 'name', label: t('connect.interface'), text: (row: ListedAdapter) => row.name, width: 190 },
          {
            id: 'address',
            label: t('connect.address'),
            text: (row: ListedAdapter) => row.address,
            width: 110,
          },
          { id: 'mask', label: t('connect.mask'), text: (row: ListedAdapter) => row.mask },
        ]}
        icon={() => ({ name: 'network' })}
        selectedId={fields.adapter === '' ? null : fields.adapter}
        onSelect={(adapter) => adapter !== null && change({ adapter })}
        emptyText={t('connect.none')}
      />
    </div>
  );
}

const states = ['started', 'stopped', 'suspended'] as const;

/** The Host Parameters page: unique priority (B-11), dedicated IP address and initial host state (B-19). */
export function HostParametersPage({ world, fields, bind, bindCheckBox }: HostPageProps): ReactNode {
  const { t } = useTranslation('consoles-nlb');
  const adapter = listHostAdapters(world, fields.node).find(({ id }) => id === fields.adapter);
  return (
    <div className="k-stack">
      <NumberField
        label={t('host.priority')}
        labelPlacement="side"
        {...bind('priority')}
        min={1}
        max={32}
        shouldFocus
      />
      <TextField
        label={t('host.dedicated')}
        labelPlacement="side"
        value={adapter?.address ?? ''}
        isReadOnly
      />
      <TextField label={t('host.mask')} labelPlacement="side" value={adapter?.mask ?? ''} isReadOnly />
      <Select
        label={t('host.initial')}
        labelPlacement="side"
        {...bind('initialState')}
        options={states.map((id) => ({ id, label: t(`state.${id}`) }))}
      />
      <CheckBox {...bindCheckBox('retainSuspended')}>{t('host.retain')}</CheckBox>
      <p className="k-note">{t('host.dedicatedNote')}</p>
    </div>
  );
}
