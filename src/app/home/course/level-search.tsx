import { type RefObject, useId } from 'react';
import { useTranslation } from 'react-i18next';
import type { Skill } from '#levels';
import { ActionButton } from '../../shell/controls/button.tsx';
import type { LevelFilter } from './level-filter.ts';

/** The search box, the skill filter and the number of matching levels. */
export function LevelSearch(props: {
  readonly filter: LevelFilter;
  readonly onChange: (filter: LevelFilter) => void;
  readonly skills: readonly Skill[];
  readonly matchCount: number;
  readonly levelCount: number;
  readonly field: RefObject<HTMLInputElement | null>;
}) {
  const { filter, onChange, skills } = props;
  const { t } = useTranslation('app');
  const id = useId();
  const options = skills
    .map((skill) => ({ skill, name: t(`course.skill.${skill}`) }))
    .toSorted((a, b) => a.name.localeCompare(b.name));
  return (
    <search className="course-search">
      <div>
        <label htmlFor={`${id}-query`}>{t('course.search.label')}</label>
        <input
          id={`${id}-query`}
          ref={props.field}
          type="search"
          className="app-select"
          autoComplete="off"
          value={filter.query}
          onChange={({ target }) => onChange({ ...filter, query: target.value })}
        />
      </div>
      <div>
        <label htmlFor={`${id}-skill`}>{t('course.search.skill')}</label>
        <select
          id={`${id}-skill`}
          className="app-select"
          value={filter.skill ?? ''}
          onChange={({ target }) =>
            onChange({ ...filter, skill: skills.find((skill) => skill === target.value) ?? null })
          }
        >
          <option value="">{t('course.search.allSkills')}</option>
          {options.map(({ skill, name }) => (
            <option key={skill} value={skill}>
              {name.charAt(0).toUpperCase() + name.slice(1)}
            </option>
          ))}
        </select>
      </div>
      <p className="course-count" role="status">
        {t('course.search.count', { shown: props.matchCount, all: props.levelCount })}
      </p>
    </search>
  );
}

/** Replaces the modules when no level matches the filter. */
export function NoMatchingLevels({ onClear }: { readonly onClear: () => void }) {
  const { t } = useTranslation('app');
  return (
    <div className="app-card course-empty">
      <h2>{t('course.search.noneTitle')}</h2>
      <p>{t('course.search.none')}</p>
      <ActionButton onPress={onClear}>{t('course.search.clear')}</ActionButton>
    </div>
  );
}
