import { useId, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { FaultOnTarget, World } from '#domain';
import { listScopedFaults } from '#session';
import type { FaultOffer } from './faults/fault-offers.ts';

const formatScope = ({ target }: FaultOnTarget): string =>
  target.kind === 'evs' ? [target.store, target.storageGroup].filter(Boolean).join(' · ') : '';

/** Lets the user narrow a database fault to a storage group or store. Returns the narrowed offer and its field. */
export function useFaultScope(world: World, offer: FaultOffer | undefined) {
  const { t } = useTranslation('sandbox');
  const id = useId();
  const [label, setLabel] = useState('');
  const scopes = offer === undefined ? [] : listScopedFaults(world, offer[0]);
  const chosen = scopes.find((scope) => formatScope(scope) === label);
  const isStore = scopes.some(({ target }) => 'store' in target);
  const scopeField = scopes.length > 0 && (
    <>
      <label htmlFor={id}>{t(isStore ? 'faults.store' : 'faults.storageGroup')}</label>
      <select
        id={id}
        className="app-select"
        value={chosen === undefined ? '' : label}
        onChange={(event) => setLabel(event.target.value)}
      >
        <option value="">{t('faults.defaultScope')}</option>
        {scopes.map(formatScope).map((text) => (
          <option key={text}>{text}</option>
        ))}
      </select>
    </>
  );
  return { offer: chosen === undefined ? offer : ([chosen] as const), scopeField };
}
