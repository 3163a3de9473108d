# Sidekiq: jobs with a worker. The worker takes a job off the queue before it runs it. See work.mjs.

require 'sidekiq'
require 'sidekiq/cli'

PORT = Integer(ARGV[0])
WAITING_MAX = 20

# The Redis client would repeat a request whose reply was lost, and the job would be there twice.
redis = { url: "redis://127.0.0.1:#{PORT}/2", reconnect_attempts: 0 }
Sidekiq.configure_client { |config| config.redis = redis }
Sidekiq.configure_server { |config| config.redis = redis }
Redis.silence_deprecations = true
Sidekiq.logger.level = Logger::ERROR
$stdout.sync = true

def fail_with(why)
  warn why
  exit!(1)
end

# Jobs that were added and run.
module Jobs
  @lock = Mutex.new
  @changed = ConditionVariable.new
  @missing = {}
  @runs = {}
  @errors = 0
  @is_over = false

  def self.run(job)
    @lock.synchronize do
      fail_with("job #{job} was run twice") if @runs[job]
      @runs[job] = true
      @missing.delete(job)
      puts "#{@runs.size} done" if (@runs.size % 10).zero?
      @changed.broadcast
    end
  end

  def self.finish
    @lock.synchronize do
      @is_over = true
      @changed.broadcast
    end
  end

  def self.add(job)
    Mail.perform_async(job)
    @lock.synchronize { @missing[job] = true unless @runs[job] }
    true
  rescue StandardError => e
    puts e.full_message # nobody knows whether the job was added
    @errors += 1
    sleep 0.1 # leaves the processor to the node that starts again
    false
  end

  # The queue is in order and has one worker, so the last job tells that no other one is left.
  def self.produce
    number = 0
    until @is_over
      @lock.synchronize { @changed.wait(@lock) until @missing.size < WAITING_MAX || @is_over }
      add("job-#{number}")
      number += 1
      sleep 0.12 if File.exist?(ENV.fetch('REST_FILE', ''))
    end
    number += 1 until add("job-#{number}")
    @lock.synchronize { @changed.wait(@lock) until @runs["job-#{number}"] }
    puts "end: #{@runs.size} done, #{@missing.size} lost, 0 again, #{@errors} errors"
    $stdout.flush
    exit!(0)
  end
end

class Mail
  include Sidekiq::Worker

  def perform(job)
    Jobs.run(job)
  end
end

Thread.abort_on_exception = true
Thread.new do
  $stdin.read
  Jobs.finish
end
Thread.new { Jobs.produce }
File.write('sidekiq_empty.rb', '') # the worker wants an application to load; this one is loaded already
worker = Sidekiq::CLI.instance
worker.parse(['--require', './sidekiq_empty.rb', '--concurrency', '1'])
worker.run
