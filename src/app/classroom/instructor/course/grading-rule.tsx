import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { courseRoutes } from '#api';
import { gradingRules } from '#classroom';
import { ActionButton } from '../../../shell/controls/button.tsx';
import { RadioGroupField } from '../../../shell/controls/choice.tsx';
import { ApiFormDialog } from '../controls/form-controls.tsx';
import { useImpactCheck } from '../impact/use-impact-check.tsx';
import type { CoursePageProps } from './course-page-props.ts';

/** Shows which attempt is graded, and lets the instructor regrade the course under a different rule. */
export function GradingRuleButton({ gradebook: { course }, send }: CoursePageProps) {
  const { t } = useTranslation('courses');
  const [isOpen, setOpen] = useState(false);
  const [check, dialog] = useImpactCheck();
  const current = course.settings.course?.rule ?? 'best';
  const [rule, setRule] = useState(current);
  const open = () => {
    setRule(current);
    setOpen(true);
  };
  const save = async () => {
    const isConfirmed = await check({
      classId: course.id,
      change: { rule },
      title: t(`rule.title.${rule}`),
      confirm: t('rule.confirm'),
    });
    return isConfirmed ? send(courseRoutes.update({ id: course.id, body: { rule } })) : null;
  };
  return (
    <>
      <ActionButton size="small" onPress={open}>
        {t('rule.button', { rule: t(`rules.${current}`) })}
      </ActionButton>
      {isOpen && (
        <ApiFormDialog
          title={t('rule.change')}
          submitLabel={t('save')}
          onSubmit={save}
          onClose={() => setOpen(false)}
        >
          <p className="app-text">{t('rule.about')}</p>
          <RadioGroupField
            label={t('gradebook.rule')}
            value={rule}
            onChange={setRule}
            options={gradingRules.map((id) => ({ id, label: t(`rules.${id}`) }))}
          />
        </ApiFormDialog>
      )}
      {dialog}
    </>
  );
}
