import type { RefObject } from 'react';
import { useTranslation } from 'react-i18next';
import type { Skill } from '#levels';
import { ActionButton } from '../../shell/controls/button.tsx';
import { Card } from '../../shell/controls/card.tsx';
import { InputField, SelectField } from '../../shell/controls/field.tsx';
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
  const options = skills
    .map((skill) => ({ skill, name: t(`course.skill.${skill}`) }))
    .toSorted((a, b) => a.name.localeCompare(b.name))
    .map(({ skill, name }) => ({ id: skill, label: name.charAt(0).toUpperCase() + name.slice(1) }));
  return (
    <search className="course-search">
      <InputField
        label={t('course.search.label')}
        ref={props.field}
        type="search"
        autoComplete="off"
        value={filter.query}
        onChange={(query) => onChange({ ...filter, query })}
      />
      <SelectField
        label={t('course.search.skill')}
        value={filter.skill ?? ''}
        options={[{ id: '', label: t('course.search.allSkills') }, ...options]}
        onChange={(skill) => onChange({ ...filter, skill: skill || null })}
      />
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
    <Card className="course-empty">
      <h2>{t('course.search.noneTitle')}</h2>
      <p>{t('course.search.none')}</p>
      <ActionButton onPress={onClear}>{t('course.search.clear')}</ActionButton>
    </Card>
  );
}
