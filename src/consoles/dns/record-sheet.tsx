import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import type { World } from '#domain';
import { DNS_TTL_MINUTES } from '#domain/selectors';
import { Icon, PropertySheet, type PropertyTab, TextField } from '#ui';
import { PropertyGroup } from '../shared/property-list.tsx';
import type { NameRecord } from './name-records.ts';

interface RecordSheetProps {
  readonly world: World;
  readonly record: NameRecord;
  readonly onClose: () => void;
}

/** The read-only properties of a host record or a static WINS mapping. */
export function RecordSheet({ world, record, onClose }: RecordSheetProps): ReactNode {
  const { t } = useTranslation('consoles-windows');
  const { domain, netbiosName } = world.directory;
  const isHost = record.kind === 'host';
  const qualified = record.name === '' ? domain : `${record.name}.${domain}`;
  const general: PropertyTab = {
    id: 'general',
    label: t(`dns.kind.${record.kind}`),
    content: (
      <div className="k-stack">
        <TextField label={t('dns.field.name')} value={record.name || t('dns.sameAsParent')} isReadOnly />
        {isHost ? <TextField label={t('dns.field.qualifiedName')} value={qualified} isReadOnly /> : null}
        <TextField label={t('dns.field.address')} value={record.address} isReadOnly />
        <p className="k-note">
          {isHost ? t('dns.cacheNote', { minutes: DNS_TTL_MINUTES }) : t('dns.mappingNote')}
        </p>
      </div>
    ),
  };
  const owner = record.owner ?? t('dns.unknownAccount');
  const security: PropertyTab = {
    id: 'security',
    label: t('dns.security'),
    content: (
      <div className="k-stack">
        <TextField label={t('dns.field.owner')} value={owner} isReadOnly />
        <PropertyGroup
          className="k-permissions"
          label={t('dns.permissions')}
          entries={[
            [`${netbiosName}\\DnsAdmins`, t('dns.fullControl')],
            [owner, t('dns.write')],
            [t('dns.everyone'), t('dns.read')],
          ]}
        />
        <p className="k-note">{t('dns.securityNote')}</p>
      </div>
    ),
  };
  return (
    <PropertySheet
      title={t('properties.of', { name: record.name || domain })}
      icon={<Icon name="document" />}
      onOk={onClose}
      onCancel={onClose}
      tabs={isHost ? [general, security] : [general]}
    />
  );
}
