import { useTranslation } from 'react-i18next';
import { quorumsByGeneration } from '#levels';
import { Card } from '../../shell/controls/card.tsx';
import { CheckboxField } from '../../shell/controls/choice.tsx';
import { getGeneration, withField } from './draft.ts';
import { ChoiceField, TextField } from './fields.tsx';
import { useDescriptionForm } from './form-context.ts';
import { HostList } from './host-list.tsx';

const oneOrTwo = ['1', '2'].map((id) => ({ id, label: id }));

export function FormSections() {
  const { t } = useTranslation('describe');
  const { draft, defaults, change } = useDescriptionForm();
  const generation = getGeneration(draft);
  const hasHeartbeat = draft.fields.heartbeat !== 'none';
  return (
    <>
      <Card as="section" className="describe-section">
        <h2>{t('section.cluster')}</h2>
        <div className="describe-fields" data-wide>
          <ChoiceField
            path="generation"
            value="2003"
            options={(['2003', 'current'] as const).map((id) => ({ id, label: t(`generation.${id}`) }))}
          />
          <ChoiceField
            path="cluster.quorum"
            value="disk"
            options={quorumsByGeneration[generation].map((id) => ({
              id,
              label: t(`quorum.${id === 'disk' && generation === 'current' ? 'diskWitness' : id}`),
            }))}
          />
          <TextField path="cluster.name" placeholder={defaults.cluster.name} />
          <TextField path="cluster.address" placeholder={defaults.cluster.address} />
        </div>
        <HostList
          list="nodes"
          fields={
            hasHeartbeat ? ['name', 'address', 'heartbeatAddress', 'site'] : ['name', 'address', 'site']
          }
        />
        <HostList list="services" fields={['name', 'address', 'users']} />
      </Card>
      <Card as="section" className="describe-section">
        <h2>{t('section.network')}</h2>
        <div className="describe-fields" data-wide>
          <TextField path="domain" placeholder={defaults.domain} />
          <TextField path="netbiosName" placeholder={defaults.netbiosName} />
          <TextField path="network.subnet" placeholder={defaults.subnet.text} />
          <TextField path="network.gateway" placeholder={defaults.gateway} />
        </div>
        <CheckboxField
          checked={hasHeartbeat}
          onChange={() => change(withField(draft, 'heartbeat', hasHeartbeat ? 'none' : ''))}
        >
          {t('hasHeartbeat')}
        </CheckboxField>
        {hasHeartbeat && <TextField path="heartbeat" placeholder={defaults.heartbeat?.text ?? ''} />}
        <HostList list="controllers" fields={['name', 'address']} />
      </Card>
      <Card as="section" className="describe-section">
        <h2>{t('section.redundancy')}</h2>
        <div className="describe-fields">
          {(['powerFeeds', 'storagePaths', 'switches'] as const).map((key) => (
            <ChoiceField
              key={key}
              path={`redundancy.${key}`}
              value={defaults.redundancy[key]}
              options={oneOrTwo}
            />
          ))}
        </div>
      </Card>
      {generation === '2003' && (
        <Card as="section" className="describe-section">
          <h2>{t('section.exchange')}</h2>
          <div className="describe-fields" data-wide>
            <TextField path="cluster.account" placeholder={defaults.account} />
            <ChoiceField
              path="servicePack"
              value={0}
              options={[{ id: '0', label: t('none') }, ...oneOrTwo]}
            />
            <TextField path="logDrive" placeholder={t('noLogDrive')} />
          </div>
          <HostList list="frontEnds" fields={['name', 'address']} />
        </Card>
      )}
    </>
  );
}
