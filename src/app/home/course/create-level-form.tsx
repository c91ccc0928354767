import { levelIndex } from 'virtual:levels';
import { useId, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { navigate } from '../../platform/routes/use-route.ts';
import { useServices } from '../../platform/services.ts';
import { useStore } from '../../platform/store/external-store.ts';
import { ActionButton } from '../../shell/controls/button.tsx';
import { useLevelTitleLookup } from '../../shell/level-title.ts';

/** Creates a custom level, from scratch or as a copy of an existing level, and opens the editor. */
export function CreateLevelForm() {
  const { t } = useTranslation('app');
  const services = useServices();
  const customIds = Object.keys(useStore(services.ownLevels));
  const textsOf = useLevelTitleLookup();
  const id = useId();
  const [from, setFrom] = useState('');
  const create = async () => {
    const { createCustomLevel } = await import('../../game/custom-levels/create-level.ts');
    navigate({ screen: 'editor', levelId: await createCustomLevel(services, from === '' ? null : from) });
  };
  return (
    <div className="own-write">
      <label htmlFor={id}>{t('own.create.label')}</label>
      <select id={id} className="app-select" value={from} onChange={({ target }) => setFrom(target.value)}>
        <option value="">{t('own.create.nothing')}</option>
        {[...customIds, ...levelIndex.map((level) => level.id)].map((levelId) => (
          <option key={levelId} value={levelId}>
            {t('own.create.copy', { level: textsOf(levelId).title })}
          </option>
        ))}
      </select>
      <ActionButton onPress={() => void create()}>{t('own.create.button')}</ActionButton>
    </div>
  );
}
