import { checkLevelValidation } from './level-validation-checks.ts';

checkLevelValidation('challenge');
