# The job of drive_sidekiq.py. Run as a program, this file is the sender, with one JSON request and answer a line.

require "json"
require "sidekiq"
require "sidekiq/api"
require "socket"

SETUP = JSON.parse(ENV.fetch("SETUP"))

# As in handler.py. The steps run in Sidekiq's own thread, so that an orderly stop interrupts them.
class Attempt
  def self.open(trigger)
    TCPSocket.open("127.0.0.1", SETUP["port"]) { |ledger| yield new(ledger, trigger) }
  end

  def initialize(ledger, trigger)
    @ledger = ledger
    @sender = {trigger: trigger, node: SETUP["node"], process: SETUP["process"], pid: Process.pid}
  end

  def ask(what, name = "", **more)
    @ledger.puts(JSON.generate({what: what, name: name, **@sender, **more}))
    answer = JSON.parse(@ledger.readline)
    raise answer["error"] if answer["error"]
    sleep(answer.fetch("sleep", 0))
    answer
  end

  def perform_all(steps)
    steps.each do |step|
      verb, name = step.values_at("verb", "name")
      ask("before", name)
      case verb
      when "effect" then ask(verb, name, key: nil)
      when "compute" then sleep(step["takes"])
      when "read", "write" then perform_all(step["arms"].fetch(ask(verb, name, row: step["row"])["state"], []))
      end
      ask("during", name)
      ask("after", name)
    end
  end
end

class Job
  include Sidekiq::Worker

  def perform(trigger)
    Attempt.open(trigger) do |attempt|
      attempt.ask("begin")
      attempt.perform_all(SETUP["steps"])
      attempt.ask("after", "work")
    end
  end
end

Sidekiq.configure_server do |config|
  config.on(:startup) { Attempt.open(0) { |attempt| attempt.ask("ready") } }
end

def answer(request, trigger = nil)
  case request
  when "version" then Sidekiq.redis_info["redis_version"]
  when "send" then Job.perform_async(trigger)
  when "state" then {waiting: Sidekiq::Queue.new.size + Sidekiq::RetrySet.new.size, parked: Sidekiq::DeadSet.new.size}
  end
end

if $PROGRAM_NAME == __FILE__
  $stdout.sync = true
  $stdin.each_line { |line| puts JSON.generate(answer(*JSON.parse(line))) }
end
