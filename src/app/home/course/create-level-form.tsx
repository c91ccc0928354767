import { levelIndex } from 'virtual:levels';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { navigate } from '../../platform/routes/use-route.ts';
import { useServices } from '../../platform/services.ts';
import { useStore } from '../../platform/store/external-store.ts';
import { ActionButton } from '../../shell/controls/button.tsx';
import { SelectField } from '../../shell/controls/field.tsx';
import { useLevelTitleLookup } from '../../shell/level-title.ts';

/** Creates a custom level, from scratch or as a copy of an existing level, and opens the editor. */
export function CreateLevelForm() {
  const { t } = useTranslation('app');
  const services = useServices();
  const customIds = Object.keys(useStore(services.ownLevels));
  const textsOf = useLevelTitleLookup();
  const [from, setFrom] = useState('');
  const create = async () => {
    const { createCustomLevel } = await import('../../game/custom-levels/create-level.ts');
    navigate({ screen: 'editor', levelId: await createCustomLevel(services, from === '' ? null : from) });
  };
  return (
    <div className="own-write">
      <SelectField
        label={t('own.create.label')}
        isInline
        value={from}
        options={[
          { id: '', label: t('own.create.nothing') },
          ...[...customIds, ...levelIndex.map((level) => level.id)].map((id) => ({
            id,
            label: t('own.create.copy', { level: textsOf(id).title }),
          })),
        ]}
        onChange={setFrom}
      />
      <ActionButton onPress={() => void create()}>{t('own.create.button')}</ActionButton>
    </div>
  );
}
