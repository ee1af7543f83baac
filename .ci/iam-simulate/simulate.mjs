// Asks another evaluator of IAM policies what the tests in testing/system have asked ours:
//   node simulate.mjs ../../testing/system/target/iam-questions.jsonl
// @cloud-copilot/iam-simulate has the AGPL, so it runs here only, and is no part of the product.
import { readFileSync } from 'node:fs'
import { runSimulation } from '@cloud-copilot/iam-simulate'

const ACCOUNT = '111122223333'
const lines = readFileSync(process.argv[2], 'utf8').trim().split('\n')
const questions = [...new Set(lines)].map(line => JSON.parse(line))

/** KMS asks a key's own policy first. This is the default one, which leaves it to IAM. */
const keyPolicy = {
  Version: '2012-10-17',
  Statement: [{
    Effect: 'Allow',
    Principal: { AWS: `arn:aws:iam::${ACCOUNT}:root` },
    Action: 'kms:*',
    Resource: '*'
  }]
}

/** IAM takes a key without values for one that is absent. Of the keys here only one has a list. */
function context(keys) {
  return Object.fromEntries(
    Object.entries(keys)
      .filter(([, values]) => values.length > 0)
      .map(([key, values]) => [key, key === 'dynamodb:LeadingKeys' ? values : values[0]]))
}

/** Allowed, denied, or invalid: AWS has no such action, resource or condition key. */
async function answer(question, resource) {
  const response = await runSimulation({
    request: {
      principal: `arn:aws:iam::${ACCOUNT}:role/handoff`,
      action: question.action,
      resource: { resource: resource.arn, accountId: ACCOUNT },
      contextVariables: context({ ...question.context, ...resource.context })
    },
    identityPolicies: question.policies.map((policy, i) => ({ name: `policy${i}`, policy })),
    serviceControlPolicies: [],
    resourceControlPolicies: [],
    ...(question.action.startsWith('kms:') ? { resourcePolicy: keyPolicy } : {})
  }, {})
  return response.resultType === 'error' ? `invalid: ${response.errors.message}` : response.overallResult
}

let differences = 0
for (const question of questions) {
  const answers = await Promise.all(question.resources.map(resource => answer(question, resource)))
  if (answers.every(each => each === 'Allowed') !== question.allowed) {
    differences++
    const { policies, ...asked } = question
    console.log(`${answers.join(', ')}: ${JSON.stringify(asked)}`)
  }
}
console.log(`${questions.length} questions, ${differences} answered differently`)
process.exit(differences === 0 ? 0 : 1)
